-- How long was no node in the state leader? Writes can fail earlier, because a leader needs time to notice a partition.
-- A leader that was never replaced is not listed.
WITH changes AS ( -- how many nodes lead after each change, and until when
  SELECT node, to_state, at_ns, sum(if(to_state = 'leader', 1, -1)) OVER w AS leaders,
    lead(at_ns) OVER w AS until_ns, lead(node) OVER w AS successor
  FROM moves WHERE kind = 'node' AND 'leader' IN (from_state, to_state) WINDOW w AS (ORDER BY seq)
)
SELECT ms(at_ns) AS at_ms, node, to_state AS became, successor, ms(until_ns - at_ns) AS leaderless_ms
FROM changes WHERE leaders = 0 AND successor IS NOT NULL AND to_state <> 'UNSEEN' -- there, only the recording of the leader ends
ORDER BY at_ns;

-- For slow.txt, it prints:
-- |  at_ms  | node |  became  | successor | leaderless_ms |
-- |--------:|------|----------|-----------|--------------:|
-- | 22104.4 | n2   | follower | n1        | 752.3         |
