# A master, two replicas, three sentinels and the console:
#
#   VEDETTE_PASSWORD=secret docker compose up -d
#
# Nodes announce their service names, so Sentinel clients must run in this network. The console is at http://localhost:8080;
# `docker compose exec console cat console-admin-password` shows the password of its user "admin".
name: vedette

x-node: &node
  image: ${VEDETTE_IMAGE:-vedette}
  restart: unless-stopped
  user: "999:999"
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]

x-environment: &environment
  REDISCLI_AUTH: ${VEDETTE_PASSWORD:?choose a password}
  SENTINELS: sentinel-1 sentinel-2 sentinel-3
  # The master of a new deployment. After that, the sentinels track the current one.
  FIRST_MASTER: server-1

x-member: &member
  <<: *node
  healthcheck:
    test: [CMD, vedette-member, ready]
    interval: 5s
    timeout: 7s
    start_period: 2m

x-server: &server
  <<: *member
  command: [vedette-member, server, --appendonly, "yes"]
  mem_limit: 1g
  # Time for the final snapshot.
  stop_grace_period: 5m

x-sentinel: &sentinel
  <<: *member
  command: [vedette-member, sentinel]

services:
  server-1:
    <<: *server
    environment: {<<: *environment, NAME: server-1}
    volumes: [server-1:/data]
  server-2:
    <<: *server
    environment: {<<: *environment, NAME: server-2}
    volumes: [server-2:/data]
  server-3:
    <<: *server
    environment: {<<: *environment, NAME: server-3}
    volumes: [server-3:/data]
  sentinel-1:
    <<: *sentinel
    environment: {<<: *environment, NAME: sentinel-1, PORT: "26379"}
    volumes: [sentinel-1:/data]
  sentinel-2:
    <<: *sentinel
    environment: {<<: *environment, NAME: sentinel-2, PORT: "26379"}
    volumes: [sentinel-2:/data]
  sentinel-3:
    <<: *sentinel
    environment: {<<: *environment, NAME: sentinel-3, PORT: "26379"}
    volumes: [sentinel-3:/data]
  console:
    <<: *node
    command:
      - vedette-console
      - --host=0.0.0.0
      - --dir=/data
      - --sentinel=sentinel-1:26379
      - --sentinel=sentinel-2:26379
      - --sentinel=sentinel-3:26379
      - --trusted-host=server-1
      - --trusted-host=server-2
      - --trusted-host=server-3
    environment: *environment
    volumes: [console:/data]
    ports: ["127.0.0.1:8080:8080"]

volumes:
  server-1:
  server-2:
  server-3:
  sentinel-1:
  sentinel-2:
  sentinel-3:
  console:
