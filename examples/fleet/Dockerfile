# The sage's image for Kubernetes, because a Secret or a ConfigMap holds only 1 MiB. See docs/guides/fleet.md.
FROM dikast:latest
COPY --chown=1000:1000 contest /contest
