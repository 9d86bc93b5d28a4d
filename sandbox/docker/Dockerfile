# The image of the Docker sandbox: compilers, interpreters, and the runner that is PID 1 of every container.
#   docker build -t dikast-sandbox:1 sandbox/docker
# Fewer languages make it smaller: --build-arg PACKAGES="gcc g++ python3" --build-arg LANGUAGES=c,cpp,python3
ARG BASE=debian:trixie-slim
FROM ${BASE}
ARG PACKAGES="gcc g++ python3 nodejs esbuild openjdk-21-jdk-headless golang-go rustc"
ARG LANGUAGES="c,cpp,python3,javascript,typescript,java,go,rust"
# A base image that has the packages already needs no network.
RUN dpkg --status libc6-dev ${PACKAGES} >/dev/null 2>&1 || { apt-get update \
 && apt-get install -y --no-install-recommends libc6-dev ${PACKAGES} \
 && rm -rf /var/lib/apt/lists/*; }
# Go comes without its compiled library: every submission would compile it anew.
RUN ! command -v go || GO111MODULE=off GOCACHE=/usr/local/share/go-cache go build bufio bytes cmp container/heap container/list \
 errors fmt maps math/big math/bits math/cmplx math/rand os regexp slices sort strconv strings sync time unicode
# esbuild keeps new syntax, such as decorators, unless it is told which Node will run the program.
RUN [ ! -x /usr/bin/esbuild ] || { printf '#!/bin/sh\nexec /usr/bin/esbuild --target=node%s "$@"\n' \
 "$(node -p process.versions.node)" >/usr/local/bin/esbuild && chmod +x /usr/local/bin/esbuild; }
COPY runner.c /usr/src/runner.c
RUN gcc -O2 -Wall -static -o /usr/local/bin/dikast-runner /usr/src/runner.c && mkdir -p /work /build /judge /feedback
LABEL dikast.languages="${LANGUAGES}" dikast.runner="2"
ENTRYPOINT ["/usr/local/bin/dikast-runner"]
