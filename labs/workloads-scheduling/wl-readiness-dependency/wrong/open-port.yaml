description: You tested only whether the port is open, and sent no HTTP request.
breaks: [1]
replace:
  - from: wget -qO- -T 2 http://__BACK__:__PORT__
    to: nc -z -w 2 __BACK__ __PORT__
