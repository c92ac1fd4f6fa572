taskswarm: 1
kind: logistics
name: broken
duration: 10h
