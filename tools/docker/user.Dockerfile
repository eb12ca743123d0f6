# Adds your user to the course's image. With the same IDs as on the host, it owns the mounted tree, and you own whatever
# it writes.
ARG BASE
FROM $BASE

ARG USER_ID
ARG GROUP_ID
RUN groupadd --non-unique --gid "$GROUP_ID" student \
 && useradd --non-unique --no-log-init --uid "$USER_ID" --gid "$GROUP_ID" --create-home --shell /bin/bash student

# In the dev container, this lets ./lab install an elective's packages. The script `run` disables sudo.
RUN echo 'student ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/student && chmod 440 /etc/sudoers.d/student
