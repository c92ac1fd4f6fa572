# Three nodes and PostgreSQL on one machine. No port is published, so commands run in a container too:
#   export PGPASSWORD=...     # choose one
#   export TASKSWARM_CLUSTER_SECRET=$(openssl rand -hex 32)     # keep it for later commands
#   docker compose -f deploy/compose.yaml up --build --detach
#   docker compose -f deploy/compose.yaml run --rm --user "$(id -u):$(id -g)" client \
#       sweep v-formation --set network.loss=0%,5% --seed-nodes node-1:4053 --plot loss.png
# The client works in your current folder: it reads your scenarios there, and writes its files there as the given user.
# With rootless Docker or Podman, give --user 0:0 instead: there the container's root is you, and your own id is not.
name: taskswarm

x-node: &node
  image: taskswarm
  # A node that the cluster has removed, or that found none, ends with code 1.
  restart: on-failure
  # Leaving hands the regions to other nodes first.
  stop_grace_period: 60s
  cpus: 2
  mem_limit: 2g
  environment: &secrets
    PGPASSWORD: ${PGPASSWORD:?set a password for the database}
    TASKSWARM_CLUSTER_SECRET: ${TASKSWARM_CLUSTER_SECRET:?set a secret for the nodes, of at least 16 characters}
  depends_on:
    db: { condition: service_healthy }

services:
  db:
    image: docker.io/library/postgres:17.6
    restart: on-failure
    environment:
      POSTGRES_USER: taskswarm
      POSTGRES_DB: runs
      POSTGRES_PASSWORD: ${PGPASSWORD:?set a password for the database}
    volumes: ["runs:/var/lib/postgresql/data"]
    # Over TCP, since the server that sets up the database listens only on its socket.
    healthcheck:
      test: [CMD, pg_isready, --host, 127.0.0.1, --username, taskswarm, --dbname, runs]
      interval: 2s
      retries: 30

  node-1:
    <<: *node
    build: { context: .., dockerfile: deploy/Containerfile }
    command: >-
      node --host node-1 --port 4053 --seed-nodes node-1:4053,node-2:4053,node-3:4053
      --store postgresql://taskswarm@db/runs --config /app/config/cluster.conf

  node-2:
    <<: *node
    pull_policy: never
    command: >-
      node --host node-2 --port 4053 --seed-nodes node-1:4053,node-2:4053,node-3:4053
      --store postgresql://taskswarm@db/runs --config /app/config/cluster.conf

  node-3:
    <<: *node
    pull_policy: never
    command: >-
      node --host node-3 --port 4053 --seed-nodes node-1:4053,node-2:4053,node-3:4053
      --store postgresql://taskswarm@db/runs --config /app/config/cluster.conf

  client:
    image: taskswarm
    pull_policy: never
    profiles: [client]
    environment: *secrets
    working_dir: /files
    # A shell that sets no PWD gets the folder of this file.
    volumes: ["${PWD:-.}:/files"]

volumes:
  runs:
