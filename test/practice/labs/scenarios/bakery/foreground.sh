set -e
until [ -f /ks/.initfinished ] && [ -f /tmp/ready ]; do sleep 1; done
mkdir -p /srv/bakery && cd /srv/bakery
export FLOUR=rye
echo "The oven is ready."
