description: You deleted the Service of the release lobby.
breaks: [constraints]
after: kubectl delete service lobby-postcard -n hotel
