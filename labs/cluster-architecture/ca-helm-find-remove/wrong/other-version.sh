# You uninstalled the release that runs a different tag of the image.
#breaks 1, constraints
helm uninstall pears -n fruit
echo __STUCK__ night > pending.txt
