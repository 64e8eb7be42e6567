CREATE TABLE invoice (
  id       VARCHAR(64) PRIMARY KEY,
  reminder VARCHAR(1000) NOT NULL, -- the text of its handle
  paid     BOOLEAN NOT NULL DEFAULT FALSE,
  reminded BOOLEAN NOT NULL DEFAULT FALSE
);
