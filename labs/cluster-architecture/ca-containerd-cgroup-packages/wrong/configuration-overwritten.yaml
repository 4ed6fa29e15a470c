description: The configuration file has the default value again, so the setting is lost at the next restart.
breaks: [1]
after: ssh __NODE__ 'containerd config default | sudo tee /etc/containerd/config.toml > /dev/null'
