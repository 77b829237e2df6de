# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# A Debian image with the tools that ./grade needs, for laptops without Linux. The course is not in the image: it is
# mounted at /course. ./grade builds and starts the image (docs/containers.md), and the stage `podman` of ./test runs it.
#
#   podman build -t patina --target course -f Containerfile grader/cmake     docker takes the same arguments

FROM docker.io/library/debian:trixie-slim AS course

# clang-tidy and clangd read Debian's headers, not conda's, so they get the libraries that a learner's code includes.
# The dev container names more packages here (.devcontainer/devcontainer.json).
ARG MORE_PACKAGES=""
RUN apt-get update && \
    DEBIAN_FRONTEND=noninteractive apt-get install -y --no-remove --no-install-recommends \
        ca-certificates clang-tidy gdb git libsqlite3-dev qrencode ${MORE_PACKAGES-} && \
    apt-get clean && rm -rf /var/lib/apt/lists/*

# Debian's GCC and CMake are too old, so the toolchain and the libraries come from conda-forge. Debian has no package of
# micromamba, so it is copied from its own image. Its package cache goes to HOME, and is not kept.
COPY --from=docker.io/mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/micromamba
COPY environment.yml /opt/patina/
RUN HOME=/tmp/conda micromamba create --yes --quiet --prefix /opt/conda --file /opt/patina/environment.yml benchmark && \
    rm -rf /tmp/conda
ENV PATH=/opt/conda/bin:$PATH CXX=/opt/conda/bin/g++

# Folders of the laptop are mounted at their own paths, which may lie in this home. Judge mode's sandbox must reach them.
RUN useradd --uid 1000 --create-home --shell /bin/bash learner && chmod 755 /home/learner
# A shared folder may seem to belong to root, and git would refuse it.
RUN git config --system safe.directory '*'

# Volumes are mounted at these two folders, and a new volume takes its folder's owner and mode. Everybody may write to
# them, because on Linux the container's user gets the id of the host's user. The course is also mounted at /laptop,
# where no volume hides its build/ (docs/decisions/0082-the-build-lives-in-a-volume.md).
RUN mkdir -p /course/build /cache && chmod 777 /course/build /cache
ENV PATINA_VOLUME=/course/build PATINA_OUTPUTS=/laptop/build

# ./grade play 03 live must listen on all addresses, because a published port does not reach the container's localhost.
ENV PATINA_LIVE_LISTEN=0.0.0.0

# ./grade labels the image with a checksum of this file. If Podman takes every step from its cache, the image keeps its
# old label, and ./grade would build it before every command. So one step depends on the checksum.
ARG RECIPE=""
RUN echo "${RECIPE-}" >/opt/patina/recipe

USER learner
WORKDIR /course
CMD ["bash"]

# For ./test, contributors also need GoogleTest and Node.js. ./test offers them the linters. Learners need none of these.
FROM course AS dev-container
USER root
RUN export HOME=/tmp/conda && options="--yes --quiet --override-channels --channel conda-forge" && \
    micromamba install $options --freeze-installed --prefix /opt/conda gtest && \
    micromamba create $options --prefix /opt/node nodejs=26 && \
    ln -s /opt/node/bin/node /opt/node/bin/npm /opt/node/bin/npx /usr/local/bin && rm -rf /tmp/conda
USER learner
ENV PATH=$PATH:/home/learner/.cache/patina/linters/bin

# Compiles the grader and the testkit into an empty ccache store. grader/cmake/container_image.sh supplies `sources`.
# The paths, options and locale must be those of ./grade, because they are part of ccache's keys.
FROM course AS compiling
USER root
COPY sources /course
RUN export CCACHE_REMOTE_STORAGE=file:/compiled CCACHE_REMOTE_ONLY=1 LC_ALL=C.UTF-8 && . grader/cmake/build.sh && \
    compile() { cmake --preset "$1" -G Ninja && cmake --build "build/$1" -j "$(patina_jobs)" --target $2; } && \
    compile grader "grader demo workshop" && \
    compile plain "testkit_runner testkit testkit_generated testkit_counted testkit_explore testkit_sim testkit_isolation" && \
    compile plain "testkit_03 testkit_03_nodes testkit_03_attack scheduler_levels" && \
    compile asan testkit && \
    rm -r build

# The image for a USB stick or a release. It gets the store, and none of the sources
# (docs/decisions/0082-the-build-lives-in-a-volume.md).
FROM course AS compiled
COPY --from=compiling /compiled /usr/local/share/patina/compiled
ENV CCACHE_REMOTE_STORAGE="file:/usr/local/share/patina/compiled|read-only"
