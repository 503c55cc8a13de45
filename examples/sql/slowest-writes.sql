-- Where did the slowest writes spend their time? leader_busy is how long the leader took to notice the quorum.
-- It cannot commit while it stores later entries, so this is usually its disk too.
WITH entries AS (
  SELECT machine AS entry, min(at_ns) AS created,
    min(at_ns) FILTER (to_state = 'stored') AS stored,
    min(at_ns) FILTER (to_state = 'committed') AS committed
  FROM moves WHERE kind = 'entry' GROUP BY machine
)
SELECT name, ms(end_ns - start_ns) AS total_ms, ms(created - start_ns) AS before_disk, ms(stored - created) AS leader_disk,
  ms(answered - stored) AS follower, ms(committed - answered) AS leader_busy, ms(end_ns - committed) AS after_commit
FROM writes JOIN entries USING (entry) JOIN deciding USING (entry)
ORDER BY end_ns - start_ns DESC, entry LIMIT 3;

-- For slow.txt, it prints:
-- |   name    | total_ms | before_disk | leader_disk | follower | leader_busy | after_commit |
-- |-----------|---------:|------------:|------------:|---------:|------------:|-------------:|
-- | exec#3041 | 23.9     | 0.2         | 1.3         | 22.2     | 0.0         | 0.2          |
-- | exec#3073 | 18.0     | 0.2         | 2.0         | 15.6     | 0.0         | 0.2          |
-- | exec#3270 | 16.7     | 0.2         | 3.5         | 12.9     | 0.0         | 0.1          |
