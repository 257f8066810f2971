# Loads its config at startup and after each USR1. In between, it polls the file continuously.
file=$1 log=$2 due=yes last=
trap 'due=yes' USR1
echo $$ > "${log%.log}.pid"
while :; do
  n=
  . "$file" || echo "failed: $file" >> "$log"
  case $n in
    '') echo "failed: $file has no n" >> "$log" ;;
    "$last") ;;
    *) echo "saw $n" >> "$log"; last=$n ;;
  esac
  if [ "$due" ]; then
    due=
    . "$file"
    echo "loaded $n" >> "$log"
  fi
  sleep 0.01
done
