# A sage, a standby and any number of judges. See docs/guides/fleet.md.
#
#   echo DIKAST_HOST=contest.example.org > .env
#   echo COMPOSE_FILE=compose.yaml:one-address.yaml >> .env
#   docker compose up --detach --wait --scale judge=4
name: dikast-fleet

x-node: &node
  image: dikast:latest
  pull_policy: never
  restart: unless-stopped
  init: true
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # A stopping node first hands over its work.
  stop_grace_period: 30s
  cpus: 2
  mem_limit: 4g
  environment: &environment
    DIKAST_LISTEN: "9000"
    DIKAST_API: 0.0.0.0:9080
    DIKAST_WEB: "off"
    DIKAST_KEEP_AWAKE: "off"
    DIKAST_WARM_UP: "on"
    DIKAST_SLOTS: "1"
  healthcheck:
    test: [CMD, node, -e, "fetch('http://127.0.0.1:9080/readyz').then(({ ok }) => process.exit(ok ? 0 : 1))"]
    interval: 10s
    timeout: 10s
    start_period: 10m

services:
  sage:
    <<: *node
    command:
      - sage
      - --name=sage
      - --contest=/input/contest
      - --announce=${DIKAST_HOST:-localhost}:9000,sage:9000
      - --guests=8080
      - --jury-port=8090
      - --jury-url=http://${DIKAST_HOST:-localhost}:8090
      # The sage creates these two files at its first start.
      - --judge-secret-file=/secrets/judge/secret
      - --standby-secret-file=/secrets/standby/secret
    environment:
      <<: *environment
      DIKAST_GUESTS_URL: http://${DIKAST_HOST:-localhost}:8080
    # Without UDP, nodes behind home routers could only talk through the sages.
    ports: ["9000:9000", "9000:9000/udp", "8080:8080", "8090:8090", "127.0.0.1:9080:9080"]
    volumes:
      - .:/input:ro
      - sage:/data
      - judge-secret:/secrets/judge
      - standby-secret:/secrets/standby

  standby:
    <<: *node
    command:
      - join
      - --name=standby
      - --from=sage:9000
      - --secret-file=/secrets/standby/secret
      - --announce=${DIKAST_HOST:-localhost}:9001,standby:9000
      - --guests=8080
      - --jury-port=8090
      - --jury-url=http://${DIKAST_HOST:-localhost}:8091
      - --judge-secret-file=/secrets/judge/secret
    environment:
      <<: *environment
      DIKAST_GUESTS_URL: http://${DIKAST_HOST:-localhost}:8081
    ports: ["9001:9000", "9001:9000/udp", "8081:8080", "8091:8090", "127.0.0.1:9081:9080"]
    volumes:
      - standby:/data
      - judge-secret:/secrets/judge:ro
      - standby-secret:/secrets/standby:ro
    depends_on:
      sage: { condition: service_healthy }

  judge:
    <<: *node
    command:
      - join
      - --from=sage:9000,standby:9000
      - --secret-file=/secrets/judge/secret
    # Otherwise Docker would keep an anonymous volume, with the hidden tests, for every judge that ever ran.
    tmpfs: [/tmp, "/data:uid=1000,gid=1000,mode=0700"]
    volumes:
      - judge-secret:/secrets/judge:ro
    depends_on:
      sage: { condition: service_healthy }

volumes:
  sage:
  standby:
  judge-secret:
  standby-secret:
