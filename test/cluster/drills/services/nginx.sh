# Usage: nginx.sh run|validate|reload. Renders an nginx configuration from the file that the agent writes.
set -eu
PATH=$PATH:/usr/sbin
. ./config/service.env
echo "$revision" >> revisions

render() {
  cat > "$1" <<END
daemon off;
pid nginx.pid;
events {}
http {
  access_log off;
  client_body_temp_path temp; proxy_temp_path temp; fastcgi_temp_path temp; uwsgi_temp_path temp; scgi_temp_path temp;
  client_max_body_size $maxBodySize;
  server {
    listen 127.0.0.1:$PORT;
    location / { return 200 "$revision"; }
  }
}
END
}

case $1 in
  run) render config/nginx.conf; exec nginx -e stderr -p "$PWD" -c config/nginx.conf ;;
  validate) render unchecked.conf; exec nginx -e stderr -p "$PWD" -c unchecked.conf -t ;;
  reload) render config/nginx.conf; exec nginx -e stderr -p "$PWD" -c config/nginx.conf -s reload ;;
esac
