-- Read-only views of the rows that origin/catalog and origin/events/event write; docs/postgresql.md lists their columns.
--
-- No expression here may fail, whatever a row contains. Each view reads one range of the primary key. It is a security
-- barrier, so that a reader's own functions never see other rows, and a join, so that PostgreSQL refuses to write to it.

-- The JSON object in a row, NULL if it is damaged or has a newer format. jsonb cannot hold U+0000, which becomes U+FFFD;
-- escaped backslashes are rewritten first, so that the text after them stays as it is.
CREATE OR REPLACE FUNCTION streamgate_json(format smallint, value bytea) RETURNS jsonb LANGUAGE plpgsql STABLE STRICT AS $$
DECLARE
	parsed jsonb;
BEGIN
	IF format IN (0, 1, 3, 4, 5, 6, 7) THEN
		parsed := replace(replace(convert_from(value, 'UTF8'), E'\\\\', E'\\u005c'), E'\\u0000', E'\\ufffd');
	END IF;
	RETURN CASE WHEN jsonb_typeof(parsed) = 'object' THEN parsed END;
EXCEPTION WHEN data_exception OR program_limit_exceeded THEN
	RETURN NULL;
END $$;

CREATE OR REPLACE FUNCTION streamgate_time(value text) RETURNS timestamptz LANGUAGE plpgsql STABLE STRICT AS $$
BEGIN
	RETURN value::timestamptz;
EXCEPTION WHEN data_exception THEN
	RETURN NULL;
END $$;

CREATE OR REPLACE FUNCTION streamgate_integer(value text) RETURNS bigint LANGUAGE sql IMMUTABLE AS $$
	SELECT CASE WHEN value ~ '^[0-9]{1,18}$' THEN value::bigint END
$$;

-- The id of an event in the API: its number and the seven bytes of its origin, in base32hex.
CREATE OR REPLACE FUNCTION streamgate_event_id(raw bytea) RETURNS text LANGUAGE plpgsql IMMUTABLE STRICT AS $$
DECLARE
	bits bit(120) := ('x' || encode(raw, 'hex'))::bit(120);
	id text := '';
BEGIN
	FOR i IN 0..23 LOOP
		id := id || substr('0123456789abcdefghijklmnopqrstuv', substring(bits FROM i * 5 + 1 FOR 5)::integer + 1, 1);
	END LOOP;
	RETURN id;
END $$;

-- Readers of a view call its functions with their own rights. These only convert their arguments.
GRANT EXECUTE ON FUNCTION streamgate_json, streamgate_time, streamgate_integer, streamgate_event_id TO PUBLIC;

CREATE OR REPLACE VIEW streamgate_videos WITH (security_barrier) AS
SELECT encode(substring(r.key FROM 16), 'escape') AS id,
	j->>'title' AS title,
	j->>'description' AS description,
	j->>'creator' AS creator,
	j->>'state' AS state,
	j->>'reason' AS reason,
	j->'listed' = 'true' AS listed,
	j->'gate' AS gate,
	j->>'series' AS series,
	j->>'external_id' AS external_id,
	j->'metadata' AS metadata,
	streamgate_integer(j->'source'->>'duration') / 1000 * interval '1 microsecond' AS duration,
	streamgate_integer(j->'source'->>'width') AS width,
	streamgate_integer(j->'source'->>'height') AS height,
	streamgate_integer(j->'source'->>'size_bytes') AS source_bytes,
	streamgate_integer(j->>'version') AS version,
	streamgate_time(j->>'created_at') AS created_at,
	streamgate_time(j->>'updated_at') AS updated_at,
	streamgate_time(j->>'publish_at') AS publish_at
FROM streamgate_rows r, streamgate_json(r.format, r.value) j
WHERE r.key >= E'catalog_videos\\000'::bytea AND r.key < E'catalog_videos\\001'::bytea AND (r.expires IS NULL OR r.expires > now())
	AND j->'replaces' IS NULL -- such a record only prepares a new file for another video
ORDER BY r.key;

CREATE OR REPLACE VIEW streamgate_events WITH (security_barrier) AS
SELECT streamgate_event_id(substring(r.key FROM 7) || (
		SELECT CASE WHEN s->>'origin' ~ '^[A-Za-z0-9+/]{10}==$' THEN decode(s->>'origin', 'base64') END
		FROM streamgate_rows state, streamgate_json(state.format, state.value) s WHERE state.key = E'event_state\\000size'::bytea
	)) AS id,
	timestamptz 'epoch' + ('x' || encode(substring(r.key FROM 7), 'hex'))::bit(64)::bigint / 1000 * interval '1 microsecond' AS received_at,
	streamgate_time(j->>'time') AS time,
	j->>'type' AS type,
	j->>'video' AS video,
	j->>'title' AS title,
	j->>'session' AS session,
	lower(j->>'wallet') AS wallet,
	j->>'region' AS region,
	j->>'node' AS node,
	-- A stored receipt lacks its certificate, so nobody could verify it.
	CASE WHEN jsonb_typeof(j->'data') = 'object' THEN (j->'data') - 'receipt' END AS data
FROM streamgate_rows r, streamgate_json(r.format, r.value) j
WHERE r.key >= E'event\\000'::bytea AND r.key < E'event\\001'::bytea AND (r.expires IS NULL OR r.expires > now())
ORDER BY r.key DESC;

CREATE OR REPLACE VIEW streamgate_audit WITH (security_barrier) AS
SELECT ~('x' || encode(substring(r.key FROM 15), 'hex'))::bit(64)::bigint AS number,
	streamgate_time(j->>'time') AS time,
	j->>'actor' AS actor,
	j->>'name' AS name,
	j->>'action' AS action,
	j->>'outcome' AS outcome,
	j->>'video' AS video,
	j->>'session' AS session,
	lower(j->>'wallet') AS wallet,
	j->>'request_id' AS request_id,
	j->'detail' AS detail
FROM streamgate_rows r, streamgate_json(r.format, r.value) j
WHERE r.key >= E'catalog_audit\\000'::bytea AND r.key < E'catalog_audit\\001'::bytea AND (r.expires IS NULL OR r.expires > now())
ORDER BY r.key;
