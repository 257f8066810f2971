# The user's image in the kubelet tests: docker build --tag config-guardian-shop:test test/kubelet/shop
FROM golang:1.27 AS build
WORKDIR /src
COPY . .
RUN CGO_ENABLED=0 go build -o /shop .

FROM scratch
COPY --from=build /shop /usr/local/bin/shop
# Idle threads of Go's scheduler spin, which is expensive in an emulator.
ENV GOMAXPROCS=1
USER 1000:1000
ENTRYPOINT ["/usr/local/bin/shop"]
