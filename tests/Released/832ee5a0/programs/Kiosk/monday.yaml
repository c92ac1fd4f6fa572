taskswarm: 1
kind: kiosk
name: monday
start: 2027-03-01T06:00
duration: 14:00
closes: 18:00
service: 0:02
times: { bread: 06:30, setup: 0:20 }
busy: 07:00-09:00
