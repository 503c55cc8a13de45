package draw

import "math"

// Check draws a check mark around a point. The size is half its width.
func (s *Scene) Check(role Role, at Point, size float64) {
	s.Line(role, size*0.38, Point{at.X - size*0.8, at.Y}, Point{at.X - size*0.2, at.Y + size*0.65}, Point{at.X + size*0.9, at.Y - size*0.75})
}

// Cross draws a diagonal cross around a point. The size is half its width.
func (s *Scene) Cross(role Role, at Point, size float64) {
	d := size * 0.7
	s.Line(role, size*0.42, Point{at.X - d, at.Y - d}, Point{at.X + d, at.Y + d})
	s.Line(role, size*0.42, Point{at.X - d, at.Y + d}, Point{at.X + d, at.Y - d})
}

// Star draws a star around a point. The size is half its width.
func (s *Scene) Star(role Role, at Point, size float64) {
	points := make([]Point, 10)
	for i := range points {
		r, angle := size, float64(i)*math.Pi/5-math.Pi/2
		if i%2 == 1 {
			r *= 0.42
		}
		points[i] = Point{at.X + r*math.Cos(angle), at.Y + r*math.Sin(angle)}
	}
	s.Polygon(role, points...)
}

// Arrow draws a line that ends in an arrow head. The head of a short arrow is smaller.
func (s *Scene) Arrow(role Role, width float64, from, to Point) {
	length := math.Hypot(to.X-from.X, to.Y-from.Y)
	head := min(length, 9)
	if length == 0 {
		return
	}
	ux, uy := (to.X-from.X)/length, (to.Y-from.Y)/length
	if length > head {
		s.Line(role, width, from, Point{to.X - ux*head*0.6, to.Y - uy*head*0.6})
	}
	base := Point{to.X - ux*head, to.Y - uy*head}
	s.Polygon(role, to, Point{base.X - uy*head*0.42, base.Y + ux*head*0.42}, Point{base.X + uy*head*0.42, base.Y - ux*head*0.42})
}
