-- The other queries need these views. In the directory of an export to Parquet:
--
--   cat path/to/views.sql path/to/failovers.sql | duckdb -markdown

CREATE VIEW machines AS FROM 'machines.parquet';
CREATE VIEW moves AS FROM 'moves.parquet';
CREATE VIEW links AS FROM 'links.parquet';
CREATE MACRO ms(ns) AS round(ns / 1e6, 1);

CREATE VIEW writes AS -- each write that got into the log, with its entry on the leader
SELECT w.name, w.label, w.told, w.start_ns, w.end_ns, e.machine AS entry, e.term, e.last_index
FROM machines w
JOIN links ON cause = w.machine AND role = 'proposes'
JOIN machines e ON e.parent = effect AND e.kind = 'entry';

CREATE VIEW deciding AS -- for each successful write, the follower whose answer completed the quorum
FROM (
  SELECT entry, rpc.peer AS node, min(rpc.end_ns) AS answered
  FROM writes w
  JOIN links ON cause = entry AND role = 'sent by'
  JOIN machines rpc ON rpc.machine = effect AND rpc.end_state = 'DONE'
  WHERE w.told = 'ok' GROUP BY ALL
) -- the leader needs 1 answer with 3 voters, and 2 with 5; this assumes that all nodes vote
QUALIFY row_number() OVER (PARTITION BY entry ORDER BY answered) = (SELECT count(DISTINCT node) // 2 FROM machines);
