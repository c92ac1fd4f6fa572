name: by-night
duration: 60
