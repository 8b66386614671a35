# Adds the ports for the encoders of live shows: docker compose -f compose.yaml -f live.yaml up -d
services:
  origin:
    environment:
      STREAMGATE_ORIGIN_RTMP_ADDR: ":1935"
      STREAMGATE_ORIGIN_RTMPS_ADDR: ":1936"
    ports:
      - "127.0.0.1:1935:1935" # not encrypted, so only for this machine
      - "1936:1936"
