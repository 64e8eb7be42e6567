-- Each row becomes one record in the delay topic. It schedules, moves or cancels the message with its target and id.
CREATE TABLE delay_outbox (
    target      text NOT NULL CHECK (target ~ '^[A-Za-z0-9._-]{1,249}$'),
    delay_id    text NOT NULL CHECK (octet_length(delay_id) BETWEEN 1 AND 256 AND delay_id !~ '^".*"$'),
    due_at      timestamptz CHECK (isfinite(due_at)),
    cancel      boolean NOT NULL DEFAULT false,
    -- The default is the id.
    message_key text NOT NULL CHECK (octet_length(message_key) <= 1000),
    -- A record that is too large for Kafka would stop the connector, and with it all later rows.
    payload     text CHECK (octet_length(payload) <= 1000000),
    -- Every message replaces the pending one with its id. A cancel ignores this column.
    replaces    text NOT NULL DEFAULT 'any' CHECK (replaces = 'any'),
    -- The record's timestamp in UTC, which the trigger sets. Debezium cannot take it from a timestamptz.
    written_at  timestamp(3) NOT NULL,
    PRIMARY KEY (target, delay_id, written_at),
    CONSTRAINT set_either_due_at_or_cancel CHECK (cancel = (due_at IS NULL)),
    -- The default of DELAYLINE_HORIZON. The relay would reject a later time, and keep the id's pending message.
    CONSTRAINT due_within_400_days CHECK (due_at AT TIME ZONE 'UTC' < written_at + interval '400 days')
);

-- The latest row of each id. Only the functions below use this table.
CREATE TABLE delay_outbox_latest (
    target      text,
    delay_id    text,
    message_key text NOT NULL,
    due_at      timestamptz,
    written_at  timestamp(3) NOT NULL,
    PRIMARY KEY (target, delay_id)
);

-- Gives the rows of an id one key, and timestamps that rise in the order of their commits. The upsert locks the id
-- until the transaction ends, so no later row of that id can commit first.
CREATE FUNCTION delay_outbox_stamp() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
    first_key text;
BEGIN
    NEW.message_key := coalesce(NEW.message_key, NEW.delay_id);

    INSERT INTO delay_outbox_latest AS latest
    VALUES (NEW.target, NEW.delay_id, NEW.message_key, NEW.due_at, clock_timestamp() AT TIME ZONE 'UTC')
    ON CONFLICT (target, delay_id) DO UPDATE
        SET due_at = excluded.due_at,
            written_at = greatest(clock_timestamp() AT TIME ZONE 'UTC', latest.written_at + interval '1 millisecond')
    RETURNING latest.message_key, latest.written_at INTO first_key, NEW.written_at;

    IF NEW.message_key <> first_key THEN
        RAISE check_violation USING
            MESSAGE = format('The id %L has the message_key %L, not %L.', NEW.delay_id, first_key, NEW.message_key),
            HINT = 'Give all rows of an id the same message_key, including its cancels.';
    END IF;
    RETURN NEW;
END
$$;

CREATE TRIGGER stamp BEFORE INSERT ON delay_outbox FOR EACH ROW EXECUTE FUNCTION delay_outbox_stamp();

-- Call this daily. It does not affect the messages, even those that are not yet due.
CREATE PROCEDURE delay_outbox_clean(keep interval DEFAULT '3 days') LANGUAGE sql AS $$
    DELETE FROM delay_outbox WHERE written_at AT TIME ZONE 'UTC' < now() - keep;
    DELETE FROM delay_outbox_latest WHERE greatest(written_at AT TIME ZONE 'UTC', due_at) < now() - keep;
$$;

-- The connector sees no update and no delete.
CREATE PUBLICATION delay_outbox FOR TABLE delay_outbox WITH (publish = 'insert');
