# Publishes the image of tools/docker/run for x86-64 and ARM, in this repository's container registry. The image has this
# tree's tests and solutions in compiled form, so share it only with those who may read the repository.
name: image
on: [workflow_call, workflow_dispatch]

permissions:
  contents: read
  packages: write

defaults:
  run: {shell: bash}

jobs:
  build:
    strategy:
      matrix:
        include:
          - {architecture: amd64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - run: echo "IMAGE=$(tools/docker/published-images)-${{ matrix.architecture }}" >>"$GITHUB_ENV"
      - run: >-
          docker build --tag "$IMAGE" --file tools/docker/Dockerfile
          --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" .

      - name: Grade 1a, without compiling our code again
        if: hashFiles('stage1-sockets/lessons/1a-*/*') != ''
        run: |
          grade() {
            docker run --rm --init --user "$(id -u):$(id -g)" --env HOME=/tmp --volume "$PWD:/octet" "$IMAGE" \
              ./lab grade 1a "$@" 2>&1 | tee -a "$RUNNER_TEMP/log"
          }
          grade || [ $? = 1 ]  # the starter doesn't get full marks
          grep 'score: ' "$RUNNER_TEMP/log"
          if grep 'compiling our code' "$RUNNER_TEMP/log"; then exit 1; fi
          if [ -d stage1-sockets/reference/echo ]; then grade --reference; fi

      - run: docker login "${IMAGE%%/*}" --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
        env: {TOKEN: '${{ github.token }}'}
      - run: docker push "$IMAGE"

  # The name that students pull appears only after both images have passed.
  publish:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
      - run: echo "IMAGE=$(tools/docker/published-images)" >>"$GITHUB_ENV"
      - run: docker login "${IMAGE%%/*}" --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
        env: {TOKEN: '${{ github.token }}'}
      - run: docker buildx imagetools create --tag "$IMAGE" "$IMAGE-amd64" "$IMAGE-arm64"
