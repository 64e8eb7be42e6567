CREATE TABLE invoice (
  id        VARCHAR(64) PRIMARY KEY,
  remind_at TIMESTAMP WITH TIME ZONE NOT NULL,
  paid      BOOLEAN NOT NULL DEFAULT FALSE,
  reminded  BOOLEAN NOT NULL DEFAULT FALSE
);

-- Delete a row once it is older than the longest retry.
CREATE TABLE handled_message (
  message_key VARCHAR(1000) PRIMARY KEY,
  handled_at  TIMESTAMP WITH TIME ZONE NOT NULL DEFAULT CURRENT_TIMESTAMP
);
