# The image in which Autolab judges this lab. It holds the hidden tests and the reference.
#
#   docker build -t patina@ID@ .
#
# `autograding_image` is the image that Autolab's own installation builds. Autolab starts the program autodriver, so
# this Dockerfile copies autodriver from there. It also creates the same users as that image has
# (https://github.com/autolab/Tango, vmms/Dockerfile).
FROM autograding_image AS autolab
FROM ubuntu:24.04
RUN apt-get update && apt-get install --no-remove -y --no-install-recommends ca-certificates make
# micromamba gets GCC 16, CMake 4.4 and the libraries from conda-forge.
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/micromamba
WORKDIR /home
RUN useradd autolab && useradd autograde && mkdir autolab autograde output && \
    chown autolab:autolab autolab output && chown autograde:autograde autograde
COPY --from=autolab /usr/bin/autodriver /usr/bin/autodriver
RUN chmod +s /usr/bin/autodriver
ADD course.tar /opt/patina
RUN sh /opt/patina/grader/engine/package/prepare.sh @LAB@ @WHAT@ && chown -R autograde /opt/patina
