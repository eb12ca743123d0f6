# The autograder for Gradescope's "Manual Docker Configuration".
FROM gradescope/autograder-base AS gradescope

# Gradescope has no Debian base image, so we copy in its scripts that fetch submissions and upload results.
FROM debian:12
RUN apt-get update \
 && apt-get install -y --no-install-recommends ca-certificates curl dumb-init unzip \
    python3-dateutil python3-gevent python3-psutil python3-requests python3-tz python3-yaml
COPY --from=gradescope /autograder /autograder
COPY --from=gradescope /usr/local/lib/python3*/dist-packages/grequests.py /usr/lib/python3/dist-packages/
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
ENV LANG=C.UTF-8
ENTRYPOINT ["dumb-init", "--"]
CMD ["/autograder/update_and_run_harness.sh"]

COPY . /autograder/source
RUN bash /autograder/source/setup.sh \
 && cp /autograder/source/run_autograder /autograder/ \
 && mkdir -p /autograder/results
