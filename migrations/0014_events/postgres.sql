-- The subscribers for which every frontend writes events.
CREATE TABLE subscriber (
    family smallint NOT NULL,
    name varchar(255) NOT NULL,
    kinds bigint NOT NULL,
    named_at bigint NOT NULL,
    CONSTRAINT subscriber_pkey PRIMARY KEY (family, name)
);
