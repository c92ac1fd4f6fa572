taskswarm: 1
kind: patrol
name: by-night
duration: 60s
guards:
  count: 4
points: [[0,0,0],[0,0,1],[0,0,2],[0,0,3],[0,0,4],[0,0,5]]
