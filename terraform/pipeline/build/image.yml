version: 0.2

phases:
  build:
    commands:
      - aws ecr get-login-password | docker login --username AWS --password-stdin "${REPOSITORY%%/*}"
      # Tags are immutable, so a redeployed commit reuses its image.
      # With Docker's containerd store, the first push of an image with provenance to an immutable tag fails.
      - |
        if ! aws ecr describe-images --repository-name "${REPOSITORY#*/}" --image-ids imageTag="$IMAGE_TAG" >/dev/null 2>&1; then
          docker build --provenance=false -f service/Dockerfile --build-arg BASE_IMAGE=public.ecr.aws/docker/library/debian:13-slim -t "$REPOSITORY:$IMAGE_TAG" .
          docker push "$REPOSITORY:$IMAGE_TAG"
        fi
