# Added to compose.yaml, this puts nginx in front of the sage and the standby, so that both serve guests at port 8080.
x-machine: &machine
  environment:
    DIKAST_GUESTS_URL: http://${DIKAST_HOST:-localhost}:8080
    DIKAST_TRUSTED_PROXIES: 172.29.0.0/24
  networks:
    default: { aliases: [guests] }

services:
  sage:
    <<: *machine
    ports: !override ["9000:9000", "9000:9000/udp", "8090:8090", "127.0.0.1:9080:9080"]

  standby:
    <<: *machine
    ports: !override ["9001:9000", "9001:9000/udp", "8091:8090", "127.0.0.1:9081:9080"]

  balancer:
    image: nginx:stable-alpine
    entrypoint: [nginx, -e, stderr, -g, "daemon off;"]
    user: nginx
    restart: unless-stopped
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    ulimits: { nofile: 65536 }
    ports: ["8080:8080"]
    volumes:
      - ./nginx.conf:/etc/nginx/nginx.conf:ro

networks:
  default:
    ipam:
      config: [{ subnet: 172.29.0.0/24 }]
