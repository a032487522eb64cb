# The image for Kubernetes and AWS Batch. Build it in a folder with your scenario.yaml and the tarball from `npm pack`, then push it to your registry.
FROM node:22-slim
WORKDIR /hasim
COPY hasim-*.tgz ./
RUN npm install --global ./hasim-*.tgz
COPY scenario.yaml ./
