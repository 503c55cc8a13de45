-- Which follower completed the quorum of most writes? A slow disk decides few, because the other follower answers first.
-- It matters while that one is partitioned.
WITH disks AS (
  SELECT node, ms(avg(duration_ns)) AS disk_ms FROM machines WHERE kind = 'append' GROUP BY node
)
SELECT node, count(*) AS decided, disk_ms FROM deciding LEFT JOIN disks USING (node) GROUP BY ALL ORDER BY decided DESC, node;

-- For slow.txt, it prints:
-- | node | decided | disk_ms |
-- |------|--------:|--------:|
-- | n1   | 211     | 2.4     |
-- | n2   | 57      | 2.5     |
-- | n3   | 34      | 7.7     |
