# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# A Debian image with the packages that ./grade needs, for laptops without Linux. The course is not in the image: it is
# mounted at /course. ./grade builds and starts the image (docs/containers.md), and the stage `container` of ./test
# checks each step.
#
#   podman build -t patina --target course -f Containerfile grader/cmake     docker takes the same arguments

FROM docker.io/library/debian:trixie-slim AS course

COPY . /opt/patina/grader/cmake
# The dev container names more packages here (.devcontainer/devcontainer.json).
ARG MORE_PACKAGES=""
RUN export PATINA_ROOT=/opt/patina && . $PATINA_ROOT/grader/cmake/bootstrap.sh && \
    patina_examine_room && patina_install && \
    apt-get install -y --no-remove --no-install-recommends \
        bubblewrap ca-certificates clang-tidy gdb git libarchive-tools libbenchmark-dev qrencode ${MORE_PACKAGES-} && \
    apt-get clean && rm -rf /var/lib/apt/lists/*
RUN useradd --uid 1000 --create-home --shell /bin/bash learner
# A shared folder may seem to belong to root, and git would refuse it.
RUN git config --system safe.directory '*'

# A volume is mounted here, and a new one takes this folder's owner and mode. Everybody may write to it, because on
# Linux the container's user gets the id of the host's user. The course is also mounted at /laptop, where no volume
# hides its build/ (docs/decisions/0082-the-build-lives-in-a-volume.md).
RUN mkdir -p /course/build && chmod 777 /course/build
ENV PATINA_VOLUME=/course/build PATINA_OUTPUTS=/laptop/build

# ./grade play 03 live must listen on all addresses, because a published port does not reach the container's localhost.
ENV PATINA_LIVE_LISTEN=0.0.0.0

USER learner
WORKDIR /course
CMD ["bash"]

# Debian has no package of micromamba, so it is copied from its own image. ./test uses it to offer the linters to
# contributors. Learners do not need them.
FROM course AS dev-container
COPY --from=docker.io/mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/micromamba
ENV PATH=$PATH:/home/learner/.cache/patina/linters/bin
