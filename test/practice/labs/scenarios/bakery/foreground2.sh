cd /tmp
echo "Still using $FLOUR."
