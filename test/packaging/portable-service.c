// A service for containers that have no interpreter. It prints $VALUE, leaves an orphan behind, and returns 200 for
// every request to the loopback port in its argument.
#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

static void leave_orphan(void) {
  if (fork() != 0) {
    wait(NULL);
    return;
  }
  if (fork() == 0) {
    while (getppid() != 1) usleep(10000);
    dprintf(1, "the orphan exits\n");
  }
  _exit(0);
}

int main(int argc, char **argv) {
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(argc > 1 ? atoi(argv[1]) : 0)};
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  int server = socket(AF_INET, SOCK_STREAM, 0);
  int enabled = 1;
  setsockopt(server, SOL_SOCKET, SO_REUSEADDR, &enabled, sizeof enabled);
  if (bind(server, (struct sockaddr *)&address, sizeof address) != 0 || listen(server, 16) != 0) return 1;

  dprintf(1, "service has %s\n", getenv("VALUE"));
  dprintf(1, "user %d, LD_LIBRARY_PATH %s\n", getuid(), getenv("LD_LIBRARY_PATH") ?: "unset");
  leave_orphan();
  for (;;) {
    char request[4096];
    int client = accept(server, NULL, NULL);
    if (read(client, request, sizeof request) > 0) dprintf(client, "HTTP/1.0 200 OK\r\n\r\n%s", getenv("VALUE"));
    close(client);
  }
}
