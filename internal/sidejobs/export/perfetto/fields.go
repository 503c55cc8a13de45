package perfetto

// Field numbers, from protos/perfetto/trace in Perfetto's source. Each group is one message.
const (
	tracePacket = 1

	packetClocks   = 6
	packetTime     = 8
	packetSequence = 10
	packetEvent    = 11
	packetInterned = 12
	packetFlags    = 13
	packetTrack    = 60

	clocksClock   = 1
	clocksPrimary = 2

	clockID   = 1
	clockTime = 2

	internedCategories = 1
	internedNames      = 2
	internedArgNames   = 3

	internID   = 1
	internText = 2

	trackID          = 1
	trackName        = 2
	trackProcess     = 3
	trackParent      = 5
	trackCounter     = 8
	trackDescription = 14

	processID   = 1
	processName = 6

	eventCategoryID = 3
	eventArg        = 4
	eventType       = 9
	eventNameID     = 10
	eventTrack      = 11
	eventCategory   = 22
	eventName       = 23
	eventCount      = 30
	eventFlows      = 47
	eventFlowEnds   = 48

	argNameID = 1
	argNum    = 4
	argText   = 6
	argName   = 10
)

// Values of enums.
const (
	typeBegin   = 1
	typeEnd     = 2
	typeInstant = 3
	typeCounter = 4

	flagStateCleared = 1
	flagNeedsState   = 2

	clockReal = 1
	clockBoot = 6 // the default of packets
)
