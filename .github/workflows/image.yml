# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

# At each release, publishes the image with the compiled grader for amd64 and arm64, as ghcr.io/OWNER/REPOSITORY:TAG.
# ./grade downloads it if grader/cmake/image.txt names it. Make the package public in the repository's settings.
name: image
on:
  release:
    types: [published]
permissions:
  contents: read
  packages: write
env:
  PATINA_ENGINE: docker
  TOKEN: ${{ github.token }}
jobs:
  build:
    strategy:
      matrix:
        include:
          - {processor: amd64, runner: ubuntu-24.04}
          - {processor: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - run: sh grader/cmake/container_image.sh "$RUNNER_TEMP/patina.tar"
      - run: sh grader/cmake/container.sh run 1a --tree solutions
      - run: |
          name="ghcr.io/${GITHUB_REPOSITORY,,}:$GITHUB_REF_NAME-${{ matrix.processor }}"
          echo "$TOKEN" | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          docker tag patina "$name"
          docker push "$name"
  publish:
    needs: build
    runs-on: ubuntu-24.04
    steps:
      - run: |
          name="ghcr.io/${GITHUB_REPOSITORY,,}:$GITHUB_REF_NAME"
          echo "$TOKEN" | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          docker buildx imagetools create --tag "$name" "$name-amd64" "$name-arm64"
