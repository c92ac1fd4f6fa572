taskswarm: 1
kind: logistics
name: broken
duration: 10h
instance: ../Instances/li-lim-wrong-partner.txt
