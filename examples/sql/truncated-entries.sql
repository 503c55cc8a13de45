-- Which entries were truncated, and what were their clients told? A write is not lost if another node commits its copy.
WITH entries AS ( -- all copies of an entry have the same term and index
  SELECT term, last_index, bool_or(to_state = 'committed') AS committed,
    string_agg(e.node, ' ' ORDER BY e.node) FILTER (to_state = 'TRUNCATED') AS truncated_on
  FROM machines e JOIN moves USING (machine) WHERE e.kind = 'entry' GROUP BY ALL
)
SELECT term, last_index, truncated_on, committed, name, label, told
FROM entries LEFT JOIN writes USING (term, last_index) WHERE truncated_on IS NOT NULL ORDER BY ALL;

-- For slow.txt, it prints:
-- | term | last_index | truncated_on | committed |   name    |     label      |                 told                 |
-- |-----:|-----------:|--------------|-----------|-----------|----------------|--------------------------------------|
-- | 2    | 215        | n2           | false     | exec#2979 | set k1 c1-213  | leadership lost while committing log |
-- | 2    | 216        | n2           | false     | exec#2983 | set k3 c1-214  | leadership lost while committing log |
-- | 2    | 217        | n2           | false     | exec#2987 | set k10 c1-215 | leadership lost while committing log |
-- | 2    | 218        | n2           | false     | exec#2993 | set k2 c1-216  | leadership lost while committing log |
-- | 2    | 219        | n2           | false     | exec#2997 | set k3 c1-217  | leadership lost while committing log |
