# Exercism's test runner for this course (https://exercism.org/docs/building/tooling/test-runners/docker).
FROM debian:trixie-slim
RUN apt-get update && apt-get install --no-remove -y --no-install-recommends ca-certificates
# micromamba gets GCC 16, CMake 4.4 and the libraries from conda-forge.
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/micromamba
WORKDIR /opt/test-runner
COPY . .
RUN sh grader/engine/package/prepare.sh @LAB@ @WHAT@
ENTRYPOINT ["/opt/test-runner/bin/run.sh"]
