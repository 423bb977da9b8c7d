# Three nodes in quorum mode, and one address for their master:
#
#   printf 'VEDETTE_PASSWORD=%s\nVEDETTE_CLUSTER_SECRET=%s\n' $(openssl rand -hex 16) $(openssl rand -hex 32) > .env
#   docker compose -f nodes.yaml up -d --wait
#
# Clients use redis://:PASSWORD@master:6390 in this network, and localhost:6390 on the host. The consoles are at
# http://localhost:8081 to 8083; each node's /data/console/console-admin-password has the password of its user "admin".
name: vedette-nodes

x-container: &container
  image: ${VEDETTE_IMAGE:-vedette}
  restart: unless-stopped
  user: "999:999"
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]

x-node: &node
  <<: *container
  command: [vedette-member, node, --peers, "node-1,node-2,node-3", --console-host, 0.0.0.0]
  environment:
    REDISCLI_AUTH: &password ${VEDETTE_PASSWORD:?choose a password}
    CLUSTER_SECRET: ${VEDETTE_CLUSTER_SECRET:?choose a secret of at least 32 characters}
  healthcheck: &healthcheck
    test: [CMD, vedette-member, ready]
    interval: 5s
    timeout: 7s
    start_period: 2m
  mem_limit: 1g
  # Time for the final snapshot.
  stop_grace_period: 5m

services:
  node-1: {<<: *node, volumes: ["node-1:/data"], ports: ["127.0.0.1:8081:8080"]}
  node-2: {<<: *node, volumes: ["node-2:/data"], ports: ["127.0.0.1:8082:8080"]}
  node-3: {<<: *node, volumes: ["node-3:/data"], ports: ["127.0.0.1:8083:8080"]}
  master:
    <<: *container
    command: [vedette, forward, --sentinel, "node-1,node-2,node-3", --bind, 0.0.0.0]
    environment: {REDISCLI_AUTH: *password}
    healthcheck: {<<: *healthcheck, test: [CMD, vedette-ask, 127.0.0.1, "6390", PING]}
    ports: ["127.0.0.1:6390:6390"]

volumes:
  node-1:
  node-2:
  node-3:
